// Runs the same cells in the site's kernel and in the installed one, and expects the same outputs: the JVM in web/jvm/ against HotSpot.
// Prints one line "ok NAME" or "not ok NAME: why" a check.
import { readFileSync } from 'node:fs';
import { check, demand, exitCode, launch } from './checks.mjs';
import { installed, openKernel } from './kernel.mjs';
import { difference, shown } from './outputs.mjs';

/** Each cell follows a line "//// what it tests". The course's come first: a `*` import makes JShell recompile all earlier ones. */
const cells = ['course-cells.txt', 'java-cells.txt'].flatMap((file) => readFileSync(new URL(file, import.meta.url), 'utf8')
  .split(/^\/\/\/\/ /m).slice(1).map((cell) => ({ name: cell.slice(0, cell.indexOf('\n')), source: cell.slice(cell.indexOf('\n') + 1) })));

const expected = await installed(cells.map((cell) => cell.source));
const browser = await launch(), kernel = await openKernel(browser, 'cells.ipynb');

for (const [i, { name, source }] of cells.entries()) {
  await check(`as on HotSpot: ${name}`, async () => {
    const fault = difference(expected[i], await kernel.run(source));
    if (fault) console.log(fault);
    demand(shown(expected[i]).includes('[error]') === name.startsWith('error:'), `HotSpot says ${shown(expected[i]).slice(0, 200)}`);
    demand(!fault, 'the outputs differ');
  });
}

async function says(source, words, stops) {
  const text = shown(await kernel.run(source, stops));
  demand(words.test(text), `it says ${JSON.stringify(text)}`);
}

const saysWhenStopped = (statement, words) => says(`{ System.out.println(); ${statement} }`, words, true);

await check('stop ends a sweep and a sleep, and the variables stay', async () => {
  await says('int kept = 42;', /^$/);
  await saysWhenStopped('Thread.sleep(1_000_000);', /stopped/);
  await saysWhenStopped('cluster(1, Store::new).with(2, Adder::new).seeds(1, 100_000).count("never", run -> false);', /stopped/);
  await says('kept', /42/);
});

const sentence = /^\n\[error]\n[^\n]+ needs the installed course[^\n]+$/;

await check('what a browser cannot do is said in one sentence', async () => {
  await says('new ProcessBuilder("true").start()', sentence);
  await says('cluster(1, Store::new).liveInProcesses(ms(10))', sentence);
  await says('cluster(1, Store::new).run().spaceTime().png()', sentence);
});

await check('so is a missing package, module or magic, but not a typo', async () => {
  for (const source of ['java.net.http.HttpClient.newHttpClient()', 'new java.awt.Robot()', 'import module java.xml;', '%maven a:b:1',
    'javax.xml.parsers.SAXParserFactory.newInstance()']) await says(source, sentence);
  await says('java.utl.List.of()', /package java.utl does not exist/);
  await says('new java.util.Lisst()', /cannot find symbol/);
});

await check('a refusal in a static initializer is the same the second time', async () => {
  const chart = 'org.knowm.xchart.QuickChart.getChart("load", "s", "n", "n0", new double[] {0, 1}, new double[] {2, 3})';
  for (const source of ['InetAddress.getByAddress(new byte[4])', chart]) for (let i = 0; i < 2; i++) await says(source, sentence);
});

await check('a refusal that was caught does not hide a later error, but one that was wrapped is found', async () => {
  await says('{ try { new Socket(); } catch (Error e) {} List.of().getFirst(); }', /NoSuchElementException.*Earlier in this cell: Using/s);
  await says('CompletableFuture.supplyAsync(Socket::new).join()', sentence);
});

await check('plain code that meets a class which another thread is initializing is refused', async () => {
  await says(`class Late {
    static class Base { static int x = 1; static { var task = new FutureTask<>(Late::derived); new Thread(task).start(); await(task); } }
    static class Reader { static int y = Base.x; }
    static int derived() { return Reader.y; }
    static void await(Future<?> task) { try { task.get(); } catch (Exception e) { throw new IllegalStateException(e); } }
  }
  Late.Base.x`, /\[error]\nThis way of waiting for a class/);
});

await check("a stack overflow names the tab's limit, in a cell and in a node", async () => {
  const limit = /more deeply than a browser tab allows/;
  await says('int depthOf(int n) { return n == 0 ? 0 : 1 + depthOf(n - 1); }\ndepthOf(1_000_000)', /depthOf recurses.*tab allows.*line 1/s);
  await says('"xy".repeat(100_000).matches("(x|y)+")', limit);
  await says(`class Diver extends Node<String> {
      protected void start() { depthOf(1_000_000); }
      protected void receive(NodeId n, String m) {}
    }
    cluster(1, Diver::new).run().failure()`, limit);
});

await check('%%time times a cell', () => says('%%time\n6 * 7', /CPU time: \d.*Wall time: \d.*42/s));

await check('a file that is still open reaches the file browser when the cell ends', async () => {
  await says('var openLog = new FileOutputStream("open.log"); openLog.write(7);', /^$/);
  await says('openLog.write(8);', /^$/);
  const saved = await kernel.saved('/desk/open.log');
  demand(saved === '7,8', `it holds ${saved}`);
});

// Puppeteer cannot reach into the worker in Firefox, and this compares only our tables with the JDK's classes.
if (!process.env.COURSE_FIREFOX) {
  await check('every method that is implemented in JavaScript exists, and one that does not is reported', async () => {
    const found = await kernel.misfits({ 'java/util/concurrent/Exchanger': 'renamed' });  // a class that no cell above has loaded
    demand(found.length === 1 && found[0].includes('Exchanger.renamed'), found.join('; ') || 'nothing is reported');
  });
}

await check('a loop that never looks at the stop button ends the worker, and the next cell runs', async () => {
  await saysWhenStopped('LongStream.range(0, Long.MAX_VALUE).sum();', /did not stop, so the kernel was restarted/);
  await says('6 * 7', /42/);
});

await browser.close();
process.exit(exitCode());
