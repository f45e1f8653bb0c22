// A prebuilt extension without a bundler, like web/lab. It is served from run/extensions/distsys-tab/static/.
(() => {
  const top = new URL('../../../', document.currentScript.src);
  let packages;
  const shared = async name => (await Object.values(packages[name]).at(-1).get())();

  globalThis._JUPYTERLAB ??= {};
  globalThis._JUPYTERLAB['distsys-tab'] = {
    init(scope) { packages = scope; },
    async get() {
      document.head.append(Object.assign(document.createElement('link'),
        { rel: 'stylesheet', href: new URL('../assets/tokens.css', top) }));
      const [{ kernelPlugin }, { linksPlugin }, { savingPlugin }, { guessingPlugin }, services, notebook, menus] = await Promise.all([
        ...['kernel.js', 'links.js', 'saving.js', 'guessing.js'].map(file => import(new URL(file, top))),
        ...['@jupyterlite/services', '@jupyterlab/notebook', '@jupyterlab/mainmenu'].map(shared),
      ]);
      const plugins = [kernelPlugin(services), linksPlugin(notebook), savingPlugin(menus), guessingPlugin(notebook)];
      return () => ({ default: plugins, __esModule: true });
    },
  };
})();
