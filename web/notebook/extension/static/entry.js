// A prebuilt extension without a bundler, like tools/labextension. It is served from run/extensions/distsys-tab/static/.
(() => {
  const top = new URL('../../../', document.currentScript.src);
  let packages;
  const shared = async name => (await Object.values(packages[name]).at(-1).get())();

  globalThis._JUPYTERLAB ??= {};
  globalThis._JUPYTERLAB['distsys-tab'] = {
    init(scope) { packages = scope; },
    async get() {
      const [{ kernelPlugin }, { linksPlugin }, services, notebook] = await Promise.all([
        import(new URL('kernel.js', top)), import(new URL('links.js', top)),
        shared('@jupyterlite/services'), shared('@jupyterlab/notebook'),
      ]);
      return () => ({ default: [kernelPlugin(services), linksPlugin(notebook)], __esModule: true });
    },
  };
})();
