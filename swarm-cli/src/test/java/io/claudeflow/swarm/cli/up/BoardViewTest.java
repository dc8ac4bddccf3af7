package io.claudeflow.swarm.cli.up;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.localswarm.board.BoardRow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BoardViewTest {
    @Test
    void theBoardFitsTheTerminal() {
        var rows = List.of(new BoardRow("swarmcluster", "n/a", "Starting", "a sentence that is far too long for this"),
                new BoardRow("pod", "n/a-0", "Ready", ""), new BoardRow("pod", "n/a-1", "Ready", ""),
                new BoardRow("pod", "n/a-2", "Ready", ""));
        var lines = BoardView.table(rows, Duration.ofMillis(1_200), 5, 60, false);
        assertEquals(List.of("KIND           NAME    STATE      1.2 s",
                "swarmcluster   n/a     Starting   a sentence that is far t…", "pod            n/a-0   Ready",
                "… and 2 more"),
                lines);
    }
}
