// Serialization of lambdas. What is written is a java.lang.invoke.SerializedLambda, as on any JVM.
import { arrayWith } from '../arrays.js';
import { allocate, described, load } from '../classes.js';
import { OBJECT, nameOf, signature } from '../classfile.js';
import { callSite, isSerializable } from '../dynamic.js';
import { raise } from '../errors.js';
import { string, textOf } from '../strings.js';
import { accept, box } from './boxes.js';
import { mirror } from './classes.js';
import { implement } from './registry.js';

/** The fields of SerializedLambda that tell one call site of a class from another, with their texts. */
const identity = ({ name, type, args: [erased, target, instantiated] }) => Object.entries({
  functionalInterfaceClass: nameOf(signature(type).result), functionalInterfaceMethodName: name,
  functionalInterfaceMethodSignature: erased.type, implClass: target.owner, implMethodName: target.name, implMethodSignature: target.type,
  instantiatedMethodType: instantiated.type,
});

const sites = new WeakMap();

/** The call sites of a class that make serializable lambdas, each with the object that links it. */
function sitesOf(type) {
  if (!sites.has(type)) {
    sites.set(type, load(type).file.callSites()
      .filter(site => site.bootstrap.owner === 'java/lang/invoke/LambdaMetafactory' && isSerializable(type, site))
      .map(site => ({ site, linked: callSite(type, site) })));
  }
  return sites.get(type);
}

implement('distsys/tab/Jdk', {
  serialForm(lambda) {
    const { host, site, fields } = lambda.$class;
    return Object.assign(allocate('java/lang/invoke/SerializedLambda'), {
      ...Object.fromEntries(identity(site).map(([field, text]) => [field, string(text)])), capturingClass: mirror(host),
      implMethodKind: site.args[1].kind, capturedArgs: arrayWith(OBJECT, fields.map(field => box(field.type, lambda[field.property]))),
    });
  },
});

implement('java/lang/invoke/SerializedLambda', {
  readResolve() {
    const host = this.capturingClass.$of, fits = ({ site }) => identity(site).every(([field, text]) => textOf(this[field]) === text)
      && signature(site.type).parameters.length === this.capturedArgs.length;
    const { site, linked } = sitesOf(host).find(fits) ?? raise('java/io/InvalidObjectException', 'Invalid lambda deserialization');
    return linked.target(...signature(site.type).parameters.map((type, i) => accept(this.capturedArgs[i], described(type, host))));
  },
});
