/**
 * Shows the elapsed time in an element, starting from the time that has already passed. Hours are shown from one hour
 * on.
 */
export function count(element, passedMs) {
  const began = performance.now() - passedMs;
  const two = (number) => String(number).padStart(2, "0");

  function show() {
    const seconds = Math.floor((performance.now() - began) / 1000);
    const hours = Math.floor(seconds / 3600);
    const minutes = Math.floor(seconds / 60) % 60;
    element.textContent = hours > 0
      ? `${hours}:${two(minutes)}:${two(seconds % 60)}` : `${minutes}:${two(seconds % 60)}`;
  }

  show();
  const ticks = setInterval(show, 250);
  return { dispose: () => clearInterval(ticks) };
}
