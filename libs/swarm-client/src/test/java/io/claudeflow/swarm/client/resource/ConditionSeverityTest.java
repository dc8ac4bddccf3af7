package io.claudeflow.swarm.client.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.kube.KubeObject.Condition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionSeverityTest {
    @ParameterizedTest
    @CsvSource({"Ready,True,false", "Ready,False,true", "Ready,Unknown,true", "ClusterResolved,False,true",
        "Degraded,True,true", "Degraded,False,false", "Degraded,Unknown,false", "Failed,True,true",
        "Failed,False,false",
        "Progressing,False,false", "Complete,False,false", "Drained,False,false", "MemoryReady,False,true"})
    void whatIsNotFine(String type, String status, boolean notFine) {
        assertEquals(notFine, ConditionSeverity.notFine(new Condition(type, status, "R", "")));
    }

    @Test
    void aKeyThatTakesOverIsNoFault() {
        assertFalse(ConditionSeverity.notFine(new Condition("EncryptionReady", "False", "Changing", "")));
        assertTrue(ConditionSeverity.notFine(new Condition("EncryptionReady", "False", "NoKey", "")));
    }

    @ParameterizedTest
    @CsvSource({"NeuralReady,true", "BackupReady,true", "Accepted,false", "StorageReady,false"})
    void whatThisReleaseDoesNotHaveIsAFaultWhereSomethingWaitsForIt(String type, boolean notAvailable) {
        assertEquals(notAvailable, ConditionSeverity.notAvailable(new Condition(type, "False", "NotAvailable", "")));
    }

    @Test
    void aConditionIsASentence() {
        assertEquals("MemoryReady=False (NotAvailable): there is none",
                ConditionSeverity.sentence(new Condition("MemoryReady", "False", "NotAvailable", "there is none")));
    }

    @Test
    void whatSeveralSayIsSaidOnce() {
        assertEquals("Ready=False, Degraded=True (MemoryUnavailable): it is gone",
                ConditionSeverity.sentence(List.of(new Condition("Ready", "False", "MemoryUnavailable", "it is gone"),
                        new Condition("Degraded", "True", "MemoryUnavailable", "it is gone"))));
    }
}
