// The desk answers between the two clicks of a double click. The second one would place another order, or press the button that has
// taken the place of the first. This listener runs before Blazor's.
addEventListener("click", event => {
  if (event.detail > 1 && event.target.closest(":is(.desk, .switches) button:not(details *)")) event.stopPropagation();
}, { capture: true });
