// Puts a whole answer into a code editor.

/** Pastes over the focused editor's selection. `keyboard.insertText` takes seconds for a class of a hundred lines. */
export const paste = (page, text) => page.locator('.cm-content:focus').evaluate((editor, pasted) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', pasted);
  editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
}, text);
