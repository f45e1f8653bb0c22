package distsys.serve.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The clients' password, and the one key pair with which all peers prove that they belong together. */
public final class Secrets {

    /** keytool insists on one. What protects the key is its file's permissions. */
    private static final String STORE_PASSWORD = "not-a-secret";
    private static final String OWNER_ONLY = "rw-------";

    private Secrets() {}

    /** Generates what is missing. The folder must already be private. */
    public static void create(ServiceFolder folder) throws IOException, InterruptedException {
        // Servers that start at the same time in one folder must end up with the same secrets.
        try (var guard = FileChannel.open(folder.path().resolve("secrets.lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); var _ = guard.lock()) {
            if (!Files.exists(folder.password())) {
                var random = new byte[24];
                new SecureRandom().nextBytes(random);
                ServiceFolder.replace(folder.password(), HexFormat.of().formatHex(random).getBytes(UTF_8));
            }
            if (!Files.exists(folder.key())) generateKey(folder.key());
        }
        ServiceFolder.restrict(folder.password(), OWNER_ONLY);
        ServiceFolder.restrict(folder.key(), OWNER_ONLY);
    }

    /** The JDK has no public API that issues a certificate, so this runs its keytool. */
    private static void generateKey(Path file) throws IOException, InterruptedException {
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        Files.deleteIfExists(draft);
        Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC",
                // Stretching a public password would only slow down each start (conf/security/java.security).
                "-J-Dkeystore.pkcs12.keyPbeIterationCount=1", "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.macIterationCount=1",
                "-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=distsys peer",
                "-startdate", "-1d", "-validity", "3650", "-storetype", "PKCS12",
                "-keystore", draft.toString(), "-storepass", STORE_PASSWORD).redirectErrorStream(true).start();
        keytool.getOutputStream().close();
        String said = new String(keytool.getInputStream().readAllBytes(), UTF_8).strip();
        if (keytool.waitFor() != 0) {
            throw ServiceFolder.cannotWrite(file, new IOException(said.substring(said.lastIndexOf('\n') + 1)));
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    public static String password(ServiceFolder folder) throws IOException {
        String password = Files.readString(folder.password(), ISO_8859_1).strip();
        if (password.isEmpty()) throw new IOException(folder.password() + " is empty; delete it to get a new password");
        return password;
    }

    /** Presents the cluster's certificate, and trusts no other. */
    public static SSLContext tls(ServiceFolder folder) throws IOException {
        try (InputStream in = Files.newInputStream(folder.key())) {
            var store = KeyStore.getInstance("PKCS12");
            store.load(in, STORE_PASSWORD.toCharArray());
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, STORE_PASSWORD.toCharArray());
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException cause) {
            throw new IOException(folder.key() + " is not a cluster's key; copy it from n0's machine again,"
                    + " or " + ServiceFolder.START_OVER, cause);
        }
    }
}
