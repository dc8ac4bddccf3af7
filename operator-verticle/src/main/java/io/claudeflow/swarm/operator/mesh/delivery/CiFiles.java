package io.claudeflow.swarm.operator.mesh.delivery;

import java.util.regex.Pattern;

/** The files that define what CI runs. A push runs them with the secrets of the repository. Pure. */
final class CiFiles {
    private static final Pattern PATHS = Pattern.compile(
            "(?is)\\.(github|gitea|forgejo)(/(workflows|actions)(/.*)?)?|\\.gitlab(/.*\\.ya?ml)?|(.*/)?[^/]*gitlab-ci[^/]*\\.ya?ml"
                    + "|\\.(circleci|buildkite|tekton|woodpecker|teamcity|semaphore|azure-pipelines)(/.*)?|(.*/)?Jenkinsfile[^/]*"
                    + "|\\.?(drone|woodpecker|travis|cirrus|appveyor|azure-pipelines|bitbucket-pipelines|cloudbuild|buildspec)[^/]*\\.(ya?ml|jsonnet|star)");

    private CiFiles() {}

    static boolean matches(String path) {
        return PATHS.matcher(path).matches();
    }
}
