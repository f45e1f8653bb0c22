package distsys.wild;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows https_proxy, http_proxy and no_proxy, which Java ignores: https://curl.se/docs/manpage.html#ENVIRONMENT. */
final class EnvironmentProxy extends ProxySelector {

    private static final Pattern ADDRESS = Pattern.compile("(?:http://)?(?:[^/]*@)?(?<host>[\\w.-]+|\\[[\\w:]+])(?::(?<port>\\d{1,5}))?/?");
    private static final int HTTP_PORT = 80;

    private final Map<String, String> environment;

    EnvironmentProxy(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override public List<Proxy> select(URI uri) {
        Matcher proxy = ADDRESS.matcher(variable(uri.getScheme() + "_proxy"));
        if (!proxy.matches() || isExempt(uri.getHost())) return ProxySelector.getDefault().select(uri);
        int port = proxy.group("port") == null ? HTTP_PORT : Integer.parseInt(proxy.group("port"));
        return List.of(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.group("host"), port)));
    }

    @Override public void connectFailed(URI uri, SocketAddress proxy, IOException cause) {
        // There is no other proxy to try, and the caller reports the failure.
    }

    private boolean isExempt(String host) {
        String dotted = "." + host.toLowerCase(Locale.ROOT);
        return Arrays.stream(variable("no_proxy").toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .anyMatch(domain -> domain.equals("*") || dotted.endsWith(domain.startsWith(".") ? domain : "." + domain));
    }

    private String variable(String name) {
        return environment.getOrDefault(name, environment.getOrDefault(name.toUpperCase(Locale.ROOT), "")).strip();
    }
}
