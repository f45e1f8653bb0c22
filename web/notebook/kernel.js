// The kernel as JupyterLite wants it. Messages: https://jupyter-client.readthedocs.io/en/stable/messaging.html
import { Files } from './files.js';
import { withRecording } from './recorded-cells.js';
import { openSession } from './session.js';

/** The name is that of the installed kernel (tools/course/install/kernel.py), so a notebook opens in both. */
const SPECIFICATION = { name: 'distsys', display_name: 'Java 25 (in this tab)', language: 'java', argv: [], resources: {} };
const LANGUAGE = { name: 'java', version: '25', mimetype: 'text/x-java', file_extension: '.jshell', codemirror_mode: 'text/x-java' };
const SUBMITS = /(?<![.\w])submit\(\s*"/;
const HAND_IN = 'Nothing has been sent. To hand in your work, choose File, Download All My Work, and give the zip to your instructor.\n';

const kernelClass = (BaseKernel, contents) => class extends BaseKernel {
  session = openSession(this.location);
  files = new Files(contents, this.session, sentence => this.stream({ name: 'stderr', text: `note: ${sentence}\n` }));

  async kernelInfoRequest() {
    await this.session.ready;
    return {
      status: 'ok', protocol_version: '5.3', implementation: 'distsys-tab', implementation_version: '1', language_info: LANGUAGE,
      banner: SPECIFICATION.display_name, help_links: [],
    };
  }

  async executeRequest({ code }) {
    const written = new Map(), reply = { status: 'ok', execution_count: this.executionCount, user_expressions: {}, payload: [] };
    const hearers = {
      stream: ({ name, text }) => this.stream({ name, text }),
      display: data => this.displayData({ data, metadata: {} }),
      result: data => this.publishExecuteResult({ execution_count: this.executionCount, data, metadata: {} }),
      saved: ({ path, content }) => written.set(path, content),
      error: ({ text }) => {
        const error = { ename: 'Error', evalue: text.split('\n')[0], traceback: text.split('\n') };
        this.publishExecuteError(error);
        Object.assign(reply, error, { status: 'error' });
      },
    };
    await this.session.execute(withRecording(code, this.parent?.metadata), this.files.changed(), (type, content) => hearers[type](content));
    await this.files.save(written);
    if (reply.status === 'ok' && SUBMITS.test(code)) this.stream({ name: 'stdout', text: HAND_IN });
    return reply;
  }

  /** The protocol counts positions in code points, and Java in UTF-16 units. */
  async completeRequest({ code, cursor_pos: cursor }) {
    const reply = { status: 'ok', matches: [], cursor_start: cursor, cursor_end: cursor, metadata: {} };
    const points = units => [...code.slice(0, Number(units))].length;
    await this.session.ask('complete', { source: code, cursor: [...code].slice(0, cursor).join('').length }, (type, found) => {
      if (type !== 'completions' || !found.matches) return;
      Object.assign(reply, { matches: found.matches.split('\n'), cursor_start: points(found.start), cursor_end: points(found.end) });
    });
    return reply;
  }

  async inspectRequest({ code, cursor_pos: cursor, detail_level: detail }) {
    const reply = { status: 'ok', found: false, data: {}, metadata: {} };
    await this.session.ask('inspect', { source: code, cursor, whole: detail > 0 }, (type, data) => {
      if (type === 'help') Object.assign(reply, { found: true, data });
    });
    return reply;
  }

  /** The only comm is that of web/lab. Only some questions use progress.json; the rest are quicker without the files. */
  async commMsg({ content: { comm_id: id, data: { number, question } } }) {
    if (!question) return;
    const written = new Map(), needsFiles = /^(poll|room|report|exercise|progress|level)\b/.test(JSON.parse(question).name);
    const answer = await this.session.answer(question, needsFiles ? this.files.changed() : [], (type, content) => {
      if (type === 'saved') written.set(content.path, content.content);
    });
    await this.files.save(written);
    this.handleComm('comm_msg', { comm_id: id, data: { number, answer } }, {}, []);
  }

  async commOpen() {}
  async commClose() {}
  async isCompleteRequest() { return { status: 'unknown' }; }
  async commInfoRequest() { return { status: 'ok', comms: {} }; }

  dispose() {
    this.session.close();
    super.dispose();
  }
};

/** `services` is the module @jupyterlite/services. */
export const kernelPlugin = ({ BaseKernel, IKernelClient, IKernelSpecs }) => ({
  id: 'distsys-tab:kernel', autoStart: true, requires: [IKernelSpecs, IKernelClient],
  activate(app, specifications, client) {
    const Kernel = kernelClass(BaseKernel, app.serviceManager.contents), running = new Map();
    specifications.register({ spec: SPECIFICATION, create: async options => running.set(options.id, new Kernel(options)).get(options.id) });
    // JupyterLite 0.8 only cancels the cells that wait (LiteKernelClient.interrupt); it does not tell the kernel.
    const cancelWaiting = client.interrupt.bind(client);
    client.interrupt = id => {
      running.get(id)?.session.interrupt();
      return cancelWaiting(id);
    };
  },
});
