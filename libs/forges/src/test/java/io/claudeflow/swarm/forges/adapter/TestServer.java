package io.claudeflow.swarm.forges.adapter;

/** A server with repositories of the user maintainer, and what people do there. The user swarm may push to them, and stranger may read them. */
interface TestServer {
    /** Returns the address of a new repository without commits. */
    String create(String repository);

    String token(String user);

    /** A token of the user swarm that may only read. */
    String readOnlyToken();

    /** Changes a setting that has the same name on GitHub and Gitea. */
    void configure(String repository, String setting, boolean value);

    void closePullRequest(String repository, long number);

    String pullRequestTitle(String repository, long number);

    boolean isDraft(String repository, long number);

    /** The user stranger opens an issue. */
    long openIssue(String repository, String title);

    /** The user maintainer sets the label swarm, after removing it if the issue has it. */
    void label(String repository, long issue);

    /** The user stranger changes the field title or body. */
    void edit(String repository, long issue, String field, String value);

    void stop();
}
