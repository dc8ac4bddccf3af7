package io.claudeflow.swarm.agent.script;

/**
 * Address and token with which a script calls its agent.
 *
 * @param url   {@code http://127.0.0.1:<port>}
 * @param token valid for this run only, and revoked when the run ends
 */
public record ScriptApiAccess(String url, String token) {
    @Override
    public String toString() {
        return "ScriptApiAccess[" + url + ", ****]";
    }
}
