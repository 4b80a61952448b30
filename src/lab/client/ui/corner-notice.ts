/** A button's click handler. If it resolves to a message, that replaces the notice's text. */
type ClickHandler = (close: () => void) => void | Promise<string | undefined>;

/**
 * Shows a toast in the corner of the page. It uses the DOM directly, so it works even if the app has failed.
 *
 * @param id the element's id. A notice that is already showing is not duplicated.
 */
export function showInCorner(
  id: string,
  message: string,
  buttons: Readonly<Record<string, ClickHandler>>,
): void {
  if (document.getElementById(id)) return;
  const notice = document.createElement("aside");
  notice.id = id;
  notice.className = "corner-notice";
  notice.setAttribute("role", "status");
  const text = document.createElement("span");
  text.textContent = message;
  notice.append(text, " ");
  for (const [label, press] of Object.entries(buttons)) {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "button";
    button.textContent = label;
    button.addEventListener("click", async () => {
      text.textContent = (await press(() => notice.remove())) ?? text.textContent;
    });
    notice.append(button, " ");
  }
  document.body.append(notice);
}
