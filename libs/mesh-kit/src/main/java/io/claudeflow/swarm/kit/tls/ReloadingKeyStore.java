package io.claudeflow.swarm.kit.tls;

import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyStoreBuilderParameters;
import org.jspecify.annotations.Nullable;

/**
 * The present certificate in a folder. The JDK's key managers ask for it at every handshake; unchanged files are not read again. While the
 * files cannot be read, the previous certificate stays in use. Thread-safe; blocks while it reads a small file.
 */
final class ReloadingKeyStore extends KeyStore.Builder {
    /** Required by the JDK, although the key store exists only in memory. */
    private static final KeyStore.PasswordProtection NONE = new KeyStore.PasswordProtection(new char[0]);

    private final Path certificate;
    private final Path key;
    private @Nullable Version read;
    private @Nullable KeyStore store;

    /** Changes when Kubernetes changes the target of the link, or when the file is written. */
    private record Version(Path file, FileTime changed) {}

    private ReloadingKeyStore(Path folder) {
        this.certificate = folder.resolve("tls.crt");
        this.key = folder.resolve("tls.key");
    }

    /** Reads {@code tls.crt} and {@code tls.key}. Throws IllegalArgumentException with the reason if they cannot be used. */
    static KeyManagerFactory of(Path folder) {
        var keys = new ReloadingKeyStore(folder);
        try {
            keys.refresh();
            var factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(new KeyStoreBuilderParameters(keys));
            return factory;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(folder + " has no certificate that can be used: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized KeyStore getKeyStore() throws KeyStoreException {
        try {
            return refresh();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            if (store == null) {
                throw new KeyStoreException(e);
            }
            return store;
        }
    }

    @Override
    public KeyStore.ProtectionParameter getProtectionParameter(String alias) {
        return NONE;
    }

    private synchronized KeyStore refresh() throws IOException, GeneralSecurityException {
        var present = store;
        if (present != null && version().equals(read)) {
            return present;
        }
        Version version;
        KeyedCertificate keyed;
        do {
            version = version();
            keyed = new KeyedCertificate(Files.readString(certificate), Files.readString(key));
        } while (!version.equals(version()));
        // The type of key store that the JDK opens fastest, because it is opened at every handshake.
        var next = KeyStore.getInstance("JKS");
        next.load(null, null);
        next.setKeyEntry("pod", keyed.privateKey(), NONE.getPassword(), new Certificate[]{keyed.certificate()});
        read = version;
        store = next;
        return next;
    }

    private Version version() throws IOException {
        var file = certificate.toRealPath();
        return new Version(file, Files.getLastModifiedTime(file));
    }
}
