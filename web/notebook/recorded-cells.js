// Cells that carry a recorded picture in their metadata.

/** A string constant has at most 65,535 bytes: https://docs.oracle.com/javase/specs/jvms/se25/html/jvms-4.html#jvms-4.11 */
const PIECES = /.{1,60000}/g;

/** Java gets only a cell's code here, so its recording takes the place of the name: tools/course/content/recordings.py. */
export function withRecording(code, { recording } = {}) {
  const pieces = typeof recording === 'string' && recording.match(PIECES);
  return pieces ? code.replace(/(?<=\brecorded\()"#[^"]+"/, () => pieces.map(piece => JSON.stringify(piece)).join(', ')) : code;
}
