package io.claudeflow.swarm.operator.shared.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterResolutionTest {
    private static final ClusterIdentity A = new ClusterIdentity("lab", "a", "uid-a", false, false);
    private static final ClusterIdentity B = new ClusterIdentity("lab", "b", "uid-b", false, false);
    private static final ClusterIdentity ENDING = new ClusterIdentity("lab", "c", "uid-c", true, false);

    @Test
    void theOnlyOneTakesWhatNamesNone() {
        assertEquals(new ClusterResolution.Taken(A), ClusterResolution.of(null, null, List.of(A)));
        assertEquals(new ClusterResolution.Taken(A), ClusterResolution.of(null, null, List.of(A, ENDING)));
    }

    @Test
    void severalAreAmbiguousUnlessOneIsNamed() {
        assertEquals(new ClusterResolution.Ambiguous(List.of("a", "b")),
                ClusterResolution.of(null, null, List.of(B, A)));
        assertEquals(new ClusterResolution.Taken(B), ClusterResolution.of("b", null, List.of(A, B)));
    }

    @Test
    void aFallbackYieldsToAnotherClusterUnlessItIsNamed() {
        var small = new ClusterIdentity("lab", "small", "uid-s", false, true);
        assertEquals(new ClusterResolution.Taken(A), ClusterResolution.of(null, null, List.of(small, A)));
        assertEquals(new ClusterResolution.Taken(small), ClusterResolution.of("small", null, List.of(small, A)));
        assertEquals(new ClusterResolution.Taken(small), ClusterResolution.of(null, null, List.of(small, ENDING)));
    }

    @Test
    void nobodyTakesWhatNamesNobody() {
        assertInstanceOf(ClusterResolution.NoCluster.class, ClusterResolution.of(null, null, List.of()));
        assertInstanceOf(ClusterResolution.NoCluster.class, ClusterResolution.of("x", null, List.of(A)));
        assertInstanceOf(ClusterResolution.NoCluster.class, ClusterResolution.of("c", null, List.of(ENDING)));
    }

    @Test
    void aClusterConcernsOnlyTheResourcesWhoseResolutionItCanChange() {
        for (var named : Arrays.asList(null, "a", "b")) {
            for (var bound : Arrays.asList(null, "uid-a", "uid-b")) {
                boolean changes = !ClusterResolution.of(named, bound, List.of(A))
                        .equals(ClusterResolution.of(named, bound, List.of(A, B)));
                assertTrue(!changes || ClusterResolution.dependsOn(named, bound, B), named + " " + bound);
            }
        }
        assertFalse(ClusterResolution.dependsOn("a", "uid-a", B));
        assertTrue(ClusterResolution.dependsOn("b", "uid-former", B), "it has replaced a cluster of that name");
    }

    @Test
    void aBindingIsFinalUntilItsClusterIsGone() {
        assertEquals(new ClusterResolution.Taken(B), ClusterResolution.of("a", "uid-b", List.of(A, B)));
        assertEquals(new ClusterResolution.Taken(ENDING), ClusterResolution.of(null, "uid-c", List.of(A, ENDING)));
        assertEquals(new ClusterResolution.Gone("uid-x"), ClusterResolution.of("a", "uid-x", List.of(A)));
    }
}
