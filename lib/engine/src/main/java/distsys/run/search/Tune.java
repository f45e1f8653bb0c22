package distsys.run.search;
public final class Tune {
    public static final java.util.Map<String, Double> SET = new java.util.HashMap<>();
    public static double of(String name, double otherwise) { return SET.getOrDefault(name, otherwise); }
}
