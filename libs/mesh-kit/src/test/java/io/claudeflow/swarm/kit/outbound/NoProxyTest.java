package io.claudeflow.swarm.kit.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoProxyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            example.com        | https://example.com/a        | true
            example.com        | https://S3.Example.com.      | true
            example.com        | https://notexample.com       | false
            a, .example.com    | http://s3.example.com:9000   | true
            *.example.com      | http://s3.example.com        | true
            example.com:443    | https://example.com          | true
            example.com:443    | http://example.com           | false
            *                  | https://anything             | true
            10.0.0.0/8         | http://10.200.0.1            | true
            10.0.0.0/9         | http://10.200.0.1            | false
            10.0.0.0/8         | http://ten.example.com       | false
            fd00::/8           | http://[fd12::1]:80          | true
            ::1                | http://127.0.0.1             | false
            ''                 | https://example.com          | false
            """)
    void matches(String entries, URI target, boolean expected) {
        assertEquals(expected, NoProxy.of(entries).matches(target));
    }
}
