package distsys.outage.edge;

import distsys.model.NodeId;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.edge.Proxy.Get;
import distsys.outage.edge.Proxy.Got;
import java.util.List;

/**
 * A trickle of scrapers, which shows whether the proxies' files are fresh, and on some seeds an attacker. The attacker floods the proxies
 * until their file lists it, and then needs a while to find a new disguise. So each of its waves ends when a file is published.
 */
final class Bots extends Service {

    /** A bot's fingerprint is this number plus the second at which it first appeared. Users have lower ones. */
    static final int FIRST = 7_340;
    /** In seconds: how long a new bot may be served in the test of a repair. */
    static final int GRACE = 45;
    /** A new scraper appears this many seconds after the last. The newest four take turns. */
    private static final int NEW_SCRAPER = 20, SCRAPERS = 4;
    private static final long REST = 21_000;

    private enum Timer { SCRAPE, DISGUISE, FLOOD }

    private final transient boolean isExam, isAttack;
    private final transient String hostile;
    private final transient List<Integer> known;
    private transient int sent;
    /** The attacker's fingerprint, or 0 between waves. */
    private int disguise;

    Bots(Site<?> site, Variant variant) {
        super(site);
        isExam = site.mode() == Site.Mode.EXAM;
        isAttack = site.mode() != Site.Mode.HEALTHY && variant.isAttack();
        hostile = Proxy.NETWORKS.get(variant.hostile());
        known = variant.known();
    }

    /** For how many seconds a client with this fingerprint has existed, at a time in milliseconds. */
    static long age(int fingerprint, long time) {
        return time / 1_000 - (fingerprint - FIRST);
    }

    @Override protected void begin() {
        after(ms(0), Timer.SCRAPE);
        if (isAttack) after(seconds(Variant.ATTACK_BEGINS), Timer.DISGUISE);
    }

    @Override protected void handle(NodeId from, Object message) {
        int second = (int) (time() / 1_000);
        switch (message) {
            case Timer.SCRAPE -> {
                int scraper = Math.max(0, second / NEW_SCRAPER - second % SCRAPERS);
                ask(second % Proxy.COUNT, Proxy.NETWORKS.get(scraper % Proxy.NETWORKS.size()), FIRST + scraper * NEW_SCRAPER);
                if (isExam) revisit();
                after(seconds(1), Timer.SCRAPE);
            }
            case Timer.DISGUISE -> {
                disguise = FIRST + second;
                flood();
            }
            case Timer.FLOOD -> flood();
            case Got(Get get, int status) when status == Proxy.REFUSED && get.fingerprint() == disguise -> {
                disguise = 0;
                cancel(Timer.FLOOD);
                after(ms(REST), Timer.DISGUISE);
            }
            case Got(Get get, int status) when status == Proxy.OK && isExam && age(get.fingerprint(), time()) > GRACE ->
                    tally().breach(from.name() + " served a bot more than " + GRACE + " s after it had first appeared.");
            default -> { }                                  // bots ignore errors and challenges
        }
    }

    /** The old bots come back too, which shows whether the proxies' files are complete. */
    private void revisit() {
        for (int proxy = 0; proxy < Proxy.COUNT; proxy++) ask(proxy, hostile, known.get(random().nextInt(known.size())));
    }

    private void flood() {
        for (int proxy = 0; proxy < Proxy.COUNT; proxy++) ask(proxy, hostile, disguise);
        after(ms(80 + random().nextInt(70)), Timer.FLOOD);
    }

    private void ask(int proxy, String network, int fingerprint) {
        send(node(Proxy.nameOf(proxy)), new Get(sent++, 1, network, fingerprint, false));
    }
}
