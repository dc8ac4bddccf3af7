package io.claudeflow.swarm.kit.transfer;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Temporary keys that STS gives for the pod's token, by AssumeRoleWithWebIdentity. The variables are those of the AWS SDKs. */
record WebIdentity(HttpTransfer http, URI sts, String role, Path token) implements TemporaryCredentials.Issuer {

    /** Null if the pod has no web identity. */
    static @Nullable WebIdentity from(Settings settings, Environment environment, String region, HttpTransfer http) {
        var role = settings.text("AWS_ROLE_ARN", "");
        if (role.isEmpty()) {
            return null;
        }
        return new WebIdentity(http,
                settings.optional("AWS_ENDPOINT_URL_STS", URI.create("https://sts." + region + ".amazonaws.com/"),
                        URI::create),
                role,
                settings.required("AWS_WEB_IDENTITY_TOKEN_FILE", Path.of(""), environment::path));
    }

    @Override
    public TemporaryCredentials.Keys issue() throws IOException {
        try {
            var form = "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleSessionName=swarm&RoleArn="
                    + SdkHttpUtils.urlEncode(role)
                    + "&WebIdentityToken=" + SdkHttpUtils.urlEncode(Files.readString(token).strip());
            var answer = AwsXml.read(http.send("POST", sts, Map.of("Content-Type", "application/x-www-form-urlencoded"),
                    form.getBytes(StandardCharsets.UTF_8)));
            var identity = AwsSessionCredentialsIdentity.create(AwsXml.text(answer, "AccessKeyId").strip(),
                    AwsXml.text(answer, "SecretAccessKey").strip(), AwsXml.text(answer, "SessionToken").strip());
            return new TemporaryCredentials.Keys(identity, Instant.parse(AwsXml.text(answer, "Expiration").strip()));
        } catch (IOException | DateTimeParseException e) {
            throw new IOException("the role " + role + " cannot be assumed: " + e.getMessage(), e);
        }
    }
}
