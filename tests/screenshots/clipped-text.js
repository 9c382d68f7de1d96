// Runs in the page. Lists text that is cut off, placeholders and selected options that do not fit, and areas that
// scroll sideways. Table cells are exempt, because they truncate user data by design and show it in a tooltip.
(() => {
  const canvas = document.createElement('canvas').getContext('2d');
  const root = document.querySelector('[role=dialog]') ?? document.body;
  const findings = [...root.querySelectorAll('*')].flatMap((element) => {
    if (!(element instanceof HTMLElement) || !element.checkVisibility() || element.clientWidth <= 1) return [];
    if (element.closest('[role=gridcell], [role=rowheader], .visually-hidden, .cm-editor, pre, textarea')) return [];
    // The frame's overflow consists of labels for screen readers.
    if (element.id === 'app') return [];
    const style = getComputedStyle(element);
    if (element.matches('input, select')) {
      const text = element.selectedOptions?.[0]?.text ?? (element.value === '' ? element.placeholder : '');
      canvas.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
      const room = element.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
      return canvas.measureText(text).width > room + 2 ? [`field: ${text}`] : [];
    }
    const text = element.textContent.trim().replaceAll(/\s+/g, ' ').slice(0, 70);
    if (text === '' || style.overflowX === 'visible') return [];
    const scrolls = (overflow) => overflow === 'auto' || overflow === 'scroll';
    if (element.scrollWidth > element.clientWidth + 1) {
      return [`${scrolls(style.overflowX) ? 'scrolls sideways' : 'cut'}: ${text}`];
    }
    return !scrolls(style.overflowY) && element.scrollHeight > element.clientHeight + 3 ? [`cut below: ${text}`] : [];
  });
  return [...new Set(findings)];
})();
