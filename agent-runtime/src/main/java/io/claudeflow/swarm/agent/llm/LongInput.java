package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.documents.Document;
import java.io.IOException;
import java.util.OptionalLong;

/** Data that can be read in parts. Its unit is the character or the page, and positions count from 0. */
public interface LongInput {
    /** It differs for other content. */
    String digest();

    int length();

    /** How many units fit into a request that has room for that many bytes of text. Empty: the model's context is unknown. */
    int fitting(OptionalLong bytes);

    /** Where a part ends that begins there, and has at most that many units. */
    int end(int from, int units);

    /** Names a part for the model and for people. */
    String label(int from, int to);

    Document part(int from, int to) throws IOException;
}
