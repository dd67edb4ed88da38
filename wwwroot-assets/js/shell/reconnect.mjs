// The bar that is shown when the connection is lost. It covers only the app bar, so the content stays readable.
const state = document.getElementById("components-reconnect-modal");
const bar = state.parentElement;

// The server responds but no longer knows this circuit. The address identifies the run, so loading the page restores
// it.
function reload() {
  location.reload();
}

async function retry() {
  try {
    const isBack = (await Blazor.reconnect()) || (await Blazor.resumeCircuit());
    if (!isBack) {
      reload();
    }
  } catch {
    // The server is still unavailable. The bar remains with its buttons.
  }
}

state.addEventListener("components-reconnect-state-changed", (event) => {
  if (event.detail.state === "rejected") {
    reload();
  }
});

bar.addEventListener("click", (event) => {
  if (!(event.target instanceof HTMLElement)) return;
  const action = event.target.dataset.reconnect;
  if (action === "retry") {
    retry();
  } else if (action === "reload") {
    reload();
  }
});

document.addEventListener("visibilitychange", () => {
  if (!document.hidden && state.classList.contains("components-reconnect-failed")) {
    retry();
  }
});
