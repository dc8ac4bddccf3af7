package io.claudeflow.swarm.kit.outbound;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The public certificate authorities together with those of a file. {@code sockets} is kept because connections are reused per factory. */
record Trust(TrustManagerFactory managers, SSLContext context, SSLSocketFactory sockets) {
    /** Throws IllegalArgumentException if the file has no certificates in PEM. */
    static Trust of(Path file) {
        try (var in = Files.newInputStream(file)) {
            var all = new ArrayList<Certificate>(CertificateFactory.getInstance("X.509").generateCertificates(in));
            if (all.isEmpty()) {
                throw new IOException("it is empty");
            }
            all.addAll(List.of(((X509TrustManager) managers(null).getTrustManagers()[0]).getAcceptedIssuers()));
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var certificate : all) {
                store.setCertificateEntry(String.valueOf(store.size()), certificate);
            }
            var managers = managers(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return new Trust(managers, context, context.getSocketFactory());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "spec.network.trustedCa has to name certificates in PEM (" + e.getMessage() + ")", e);
        }
    }

    private static TrustManagerFactory managers(@Nullable KeyStore store) throws GeneralSecurityException {
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        return managers;
    }
}
