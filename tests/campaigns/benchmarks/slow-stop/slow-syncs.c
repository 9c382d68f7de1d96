// A library for LD_PRELOAD that makes syncs behave like macOS's F_FULLFSYNC: each takes SYNC_MS milliseconds, and only
// one runs at a time across all processes. Each sync appends one byte to the file SYNC_COUNTER, which is also the lock.
// The real sync is skipped, so that the result does not depend on this machine's disk.
// While the file SYNC_BYPASS exists, syncs are real and are only counted.
#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/syscall.h>
#include <unistd.h>

static int slow_sync(long call, int descriptor) {
  int counter = open(getenv("SYNC_COUNTER"), O_WRONLY | O_APPEND | O_CLOEXEC);
  if (counter < 0) return -1;
  if (getenv("SYNC_BYPASS") != NULL && access(getenv("SYNC_BYPASS"), F_OK) == 0) {
    ssize_t counted = write(counter, ".", 1);
    close(counter);
    return counted == 1 ? syscall(call, descriptor) : -1;
  }
  flock(counter, LOCK_EX);
  usleep(atoi(getenv("SYNC_MS")) * 1000);
  ssize_t written = write(counter, ".", 1);
  flock(counter, LOCK_UN);
  close(counter);
  return written == 1 ? 0 : -1;
}

int fsync(int descriptor) { return slow_sync(SYS_fsync, descriptor); }
int fdatasync(int descriptor) { return slow_sync(SYS_fdatasync, descriptor); }
