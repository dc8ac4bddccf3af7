package io.claudeflow.swarm.client.kube;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.OpenIDConnectionUtils;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The deprecated {@code auth-provider: oidc}. fabric8 renews its token, and writes the new one to the file that defines the user. */
final class OidcProvider {
    private static final int TIMEOUT_SECONDS = 30;

    private OidcProvider() {}

    /** @param refused whether the server has refused the last token */
    static String token(Kubeconfig kubeconfig, boolean refused) {
        var name = Kubeconfig.text(kubeconfig.account().path("auth-provider"), "name");
        if (!name.equals("oidc")) {
            throw kubeconfig.invalid("auth-provider '" + name + "' is not supported; use a credential plugin in exec");
        }
        try {
            var config = Config.empty();
            KubeConfigUtils.merge(config, null, kubeconfig.files()
                    .stream()
                    .map(file -> KubeConfigUtils.parseConfig(file.toFile()))
                    .toArray(io.fabric8.kubernetes.api.model.Config[]::new));
            var settings = config.getAuthProvider().getConfig();
            if (!refused && !OpenIDConnectionUtils.idTokenExpired(config)) {
                return Objects.requireNonNull(settings.get("id-token"));
            }
            return Objects.requireNonNull(OpenIDConnectionUtils
                    .resolveOIDCTokenFromAuthConfig(config, settings, new JdkHttpClientFactory().newBuilder())
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join(), "it has no id-token");
        } catch (RuntimeException e) {
            throw new SwarmException(ErrorCode.FORBIDDEN, "the auth-provider of the user '" + kubeconfig.user()
                    + "' gives no token (" + e.getMessage() + "); run a command of kubectl to renew it", e);
        }
    }
}
