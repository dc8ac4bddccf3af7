package io.claudeflow.swarm.workspace.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilesOfCheckTest {
    @ParameterizedTest
    @CsvSource({"python3 check.py, check.py, true", "./lint.sh, lint.sh, true", "mypy --strict shop, mypy.ini, true",
        "mypy --strict shop, shop/cart.py, false", "ruff check cart.py, cart.py, false",
        "pytest tests/test_cart.py, tests/test_cart.py, false"})
    void theScriptsAndTheSettingsOfACheckAreToldFromTheFilesThatItChecks(String check, String path, boolean expected)
            throws IOException {
        var patch = new Changes();
        patch.put(path, FileVersion.of(new byte[]{'a'}), FileVersion.of(new byte[]{'b'}));

        assertEquals(expected, Suspects.changedFileOfCheck(patch, check).isPresent());
    }
}
