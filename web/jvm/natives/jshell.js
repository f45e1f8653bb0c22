// JShell compiles each import twice to see whether it is valid. The twenty that every kernel starts with are, and a reader would wait.
import { call, callStatic, construct, staticsOf, world } from '../classes.js';
import { around, implement } from './registry.js';

const SHELL = 'jdk/jshell/', UNITS = 'Ljava/util/Collection;';

implement(`${SHELL}Eval`, {
  'compileAndLoad(Ljava/util/Set;)': around(original => function (units) {
    const [unit, ...others] = call(units, 'toArray()[Ljava/lang/Object;');
    if (!world.starting || others.length || unit?.si.$class.name !== `${SHELL}ImportSnippet`) return original.call(this, units);
    call(unit, 'initialize()V');
    call(unit, `setWrap(${UNITS}${UNITS})V`, units, units);
    unit.status = staticsOf(`${SHELL}Snippet$Status`).VALID;
    unit.unresolved = callStatic('java/util/List', 'of()Ljava/util/List;');
    unit.compilationDiagnostics = construct(`${SHELL}DiagList`, '()V');
    call(unit, 'finish()V');
    return units;
  }),
});
