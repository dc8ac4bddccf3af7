package io.claudeflow.swarm.hivemind.adapter.http;

/** The endpoints of the API, as described in {@code openapi.yaml}. */
enum Route {
    SUBMIT("POST /v1/tasks"), //
    LIST("GET /v1/tasks"), //
    READ("GET /v1/tasks/{uid}"), //
    PLACEMENT("GET /v1/tasks/{uid}/placement"), //
    CHANGE("PATCH /v1/tasks/{uid}"), //
    CANCEL("POST /v1/tasks/{uid}/cancel"), //
    RETRY("POST /v1/tasks/{uid}/retry"), //
    ITEMS("GET /v1/tasks/{uid}/items"), //
    LOGS("GET /v1/tasks/{uid}/logs"), //
    CONVERSATIONS("GET /v1/tasks/{uid}/conversations"), //
    APPROVAL("POST /v1/tasks/{uid}/approvals"), //
    PROPOSE("POST /v1/decisions"), //
    DECISIONS("GET /v1/decisions"), //
    DECISION("GET /v1/decisions/{id}"), //
    VOTE("POST /v1/decisions/{id}/ballots"), //
    BALLOTS("GET /v1/decisions/{id}/ballots"), //
    TALLY("GET /v1/decisions/{id}/tally"), //
    VETO("POST /v1/decisions/{id}/veto"), //
    CANCEL_DECISION("POST /v1/decisions/{id}/cancel"), //
    EXTEND("POST /v1/decisions/{id}/extend"), //
    TOPOLOGY("GET /v1/topology"), //
    USAGE("GET /v1/usage"), //
    MESSAGE("POST /v1/agents/{name}/messages"), //
    EVENTS("GET /v1/events"), //
    BUS_DESCRIPTION("GET /v1/asyncapi.yaml"), //
    DESCRIPTION("GET /v1/openapi.yaml");

    private final String text;

    Route(String text) {
        this.text = text;
    }

    /** The other routes refuse every query parameter. */
    boolean takesQuery() {
        return switch (this) {
            case SUBMIT, LIST, READ, ITEMS, LOGS, DECISIONS, DECISION, USAGE, MESSAGE, EVENTS -> true;
            default -> false;
        };
    }

    /** Returns the route's HTTP method and path. */
    @Override
    public String toString() {
        return text;
    }
}
