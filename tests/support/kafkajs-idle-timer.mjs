// Loading this file stops the timer with which every kafkajs connection checks its empty request queue once per
// millisecond (tulios/kafkajs issue 1556). The timer costs CPU time, and has no effect on what the client sends. This is
// plain JavaScript, because the tests' own programs load it too.

import RequestQueue from 'kafkajs/src/network/requestQueue/index.js';

const { prototype } = RequestQueue;
const schedule = prototype.scheduleCheckPendingRequests;
prototype.scheduleCheckPendingRequests = function () {
  if (this.pending.length > 0) schedule.call(this);
};
