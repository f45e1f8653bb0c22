// What the planner assumes about the library and the JDK. A type that is not named here is taken to change whenever it is used.
// tools/tests/site/test_planner_library.py fails if one of these types gains a method, or if a new method takes an array.

/** The types that lessons share between cells. A value is immutable, and only `CHANGES_RESULT` can change a result. */
export const VALUE = /^(?:Cluster|Options|Overlay)$/;
export const RESULT = /^(?:Exploration|Run|Sweep)$/;
/** The methods of a result that change it, or hand out a part that can be changed. */
export const CHANGES_RESULT = /^(?:explored|measure|node|nodes|nodesOf|series|space|uses)$/;

/** For `var`: what starts a value or a result, and the members that give one of the same kind. Any other gives a mutable object. */
export const MAKES_VALUE = /^(?:cluster|ms|seconds|Options|Overlay)$/;
export const MAKES_RESULT = /^(?:explore|run|seeds)$/;
export const KEEPS_KIND =
  /^(?:always|client|crash|faults?|fifo|grid|latency|loss|measure|names|PAPER|partition|seed|skew|until|with\w*)$/;

/** The methods that write to an array that they are given, or return a view that can. */
export const WRITES_ARRAY = /^(?:arraycopy|asList|fill|parallel[A-Z]\w+|setAll|shuffle|sort|toArray|wrap)$/;

/** The types and the methods through which code can write files or change settings of the JVM. */
export const OUTSIDE_TYPE = /^(?:File|FileOutputStream|FileWriter|Files|Path|Paths|PrintWriter|RandomAccessFile)$/;
export const OUTSIDE_METHOD = /^(?:clearProperty|getProperties|set(?:Default|Err|In|Out|Properties|Property))$/;
/** `Run.save(file)` writes a file too, but learners often give a method of their own this name. */
export const SAVE = 'save';
