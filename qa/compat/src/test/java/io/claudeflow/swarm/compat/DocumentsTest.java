package io.claudeflow.swarm.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The comparisons of CRDs, OpenAPI files, AsyncAPI files and proto files. Each row replaces a text of the document, and names the finding, if any. */
class DocumentsTest {
    private static final String CRD = """
            spec:
              group: example.io
              scope: Namespaced
              names: {kind: Job, plural: jobs, shortNames: [j]}
              versions:
              - name: v1
                served: true
                subresources: {status: {}}
                schema:
                  openAPIV3Schema:
                    required: [size]
                    x-kubernetes-validations: [{rule: self.size > 0, message: Too small.}]
                    properties:
                      size: {type: integer, minimum: 1, maximum: 9.0, default: 3}
                      mode: {type: string, enum: [a, b]}
                      tags: {type: array, items: {type: string, maxLength: 5}}
            """;
    private static final String OPEN_API = """
            paths:
              /jobs:
                post:
                  parameters: [{in: query, name: wait, required: false, schema: {type: string}}]
                  requestBody:
                    content: {application/json: {schema: {$ref: '#/components/schemas/NewJob'}}}
                  responses:
                    201:
                      headers: {Location: {}}
                      content: {text/json: {schema: {required: [id], properties: {id: {type: integer}}}}}
            components:
              schemas:
                NewJob: {properties: {name: {maxLength: 9}, next: {$ref: '#/components/schemas/NewJob'}}}
            """;
    private static final String ASYNC_API = """
            channels:
              run: {address: jobs.run, messages: {request: {payload: {properties: {name: {maxLength: 9}}}}}}
              events: {address: jobs.events, messages: {event: {payload: {required: [id]}}}}
            operations:
              run: {action: receive, channel: {$ref: '#/channels/run'}, reply: {}}
              events: {action: send, channel: {$ref: '#/channels/events'}}
            """;
    private static final String PROTO = """
            package: "p"
            message_type {name: "Job" field {name: "id" number: 1 type: TYPE_INT64}}
            enum_type {name: "Phase" value {name: "DONE" number: 0}}
            service {name: "Jobs" method {name: "Run" input_type: "Job" output_type: "Job" server_streaming: false}}
            """;

    private interface Reader {
        void read(String text, Surface surface) throws IOException;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            maximum: 9.0     | maximum: 10                  |
            minimum: 1,      | ''                           |
            [a, b]           | [a, b, c]                    |
            enum: [a, b]     | description: Deprecated.     |
            type: integer    | type: number                 |
            Too small.       | Other words.                 |
            required: [size] | required: []                 |
            [j]              | [j, jb]                      |
            maximum: 9.0     | maximum: 8                   | Job.size: maximum was narrowed from 9 to 8
            minimum: 1       | minimum: 2                   | Job.size: minimum was narrowed from 1 to 2
            default: 3       | default: 4                   | Job.size: no longer has the default 3
            type: integer    | type: string                 | Job.size: type was narrowed from integer to string
            type: array      | type: array, maxItems: 3     | Job.tags: maxItems was narrowed from any to 3
            maxLength: 5     | pattern: ^a$                 | Job.tags[]: now needs pattern ^a$
            [a, b]           | [a]                          | 'Job.mode: value was narrowed from a | b to a'
            tags:            | labels:                      | Job.tags: was removed
            required: [size] | required: [size, mode]       | Job: now needs the field mode
            self.size > 0    | self.size > 1                | Job: now needs the rule self.size > 1
            [j]              | []                           | Job: no longer has the short name j
            {status: {}}     | {}                           | Job: no longer has the subresource status
            served: true     | served: false                | Job: was removed
            """)
    void definitions(String old, String replacement, @Nullable String finding) throws IOException {
        assertFinds("crd v1 ", finding, CRD, old, replacement,
                (text, surface) -> Definitions.read(PublicApi.YAML.readTree(text), surface));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NewJob              | JobRequest                   |
            maxLength: 9        | deprecated: true             |
            {name: {            | {more: {}, name: {           |
            {id: {              | {more: {}, id: {             |
            /jobs:              | /tasks:                      | ': was removed'
            required: false     | required: true               | ': now needs the parameter query wait'
            name: wait          | name: linger                 | ' query wait: was removed'
            application/json    | application/yaml             | ' body application/json $: was removed'
            maxLength: 9        | maxLength: 8                 | ' body application/json $.name: maxLength was narrowed from 9 to 8'
            NewJob: {           | NewJob: {required: [name],   | ' body application/json $: now needs the field name'
            201:                | 200:                         | ' answer 201: was removed'
            Location            | Link                         | ' answer 201: no longer has the header Location'
            required: [id]      | required: []                 | ' answer 201 text/json $: no longer has the required field id'
            id: {type: integer} | id: {type: string}           | ' answer 201 text/json $.id: no longer has the type integer'
            id: {type: integer} | ''                           | ' answer 201 text/json $.id: was removed'
            """)
    void httpApis(String old, String replacement, @Nullable String finding) throws IOException {
        var found = breaks(OPEN_API, old, replacement,
                (text, surface) -> HttpApis.read("s", PublicApi.YAML.readTree(text), surface));
        // A recursive schema repeats its findings one level below.
        assertEquals(finding == null ? "" : "http s POST /jobs" + finding, found.lines().findFirst().orElse(""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TYPE_INT64}      | TYPE_INT64} field {name: "more" number: 2} |
            "id"             | "uid"                                      | Job#id: was removed
            number: 1        | number: 2                                  | Job#id: no longer has the number 1
            TYPE_INT64       | TYPE_STRING                                | Job#id: no longer has the type TYPE_INT64
            number: 0        | number: 5                                  | Phase#DONE: no longer has the number 0
            "Run"            | "Start"                                    | Jobs#Run: was removed
            streaming: false | streaming: true                            | Jobs#Run: no longer has the answer Job
            """)
    void grpcProtocols(String old, String replacement, @Nullable String finding) throws IOException {
        assertFinds("grpc p.", finding, PROTO, old, replacement,
                (text, surface) -> GrpcProtocols.read(TextFormat.parse(text, FileDescriptorProto.class), surface));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            maxLength: 9   | maxLength: 10 |
            [id]           | [id, time]    |
            jobs.run       | jobs.start    | receive jobs.run: was removed
            ', reply: {}'  | ''            | receive jobs.run: no longer has a reply
            maxLength: 9   | maxLength: 8  | receive jobs.run body.name: maxLength was narrowed from 9 to 8
            required: [id] | required: []  | send jobs.events body: no longer has the required field id
            """)
    void busAddresses(String old, String replacement, @Nullable String finding) throws IOException {
        assertFinds("bus ", finding, ASYNC_API, old, replacement,
                (text, surface) -> BusAddresses.read(PublicApi.YAML.readTree(text), surface));
    }

    private static void assertFinds(String prefix, @Nullable String finding, String document, String old,
            String replacement,
            Reader reader) throws IOException {
        assertEquals(finding == null ? "" : prefix + finding, breaks(document, old, replacement, reader));
    }

    private static String breaks(String document, String old, String replacement, Reader reader) throws IOException {
        var changed = document.replace(old, replacement);
        assertNotEquals(document, changed);
        var released = new Surface();
        reader.read(document, released);
        var current = new Surface();
        reader.read(changed, current);
        return String.join("\n", Comparison.breaks(Surface.parse(released.text()), current));
    }
}
