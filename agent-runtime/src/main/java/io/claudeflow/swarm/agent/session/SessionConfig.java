package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.time.LeaseClock;
import java.nio.file.Path;

/**
 * Configuration of a session.
 *
 * @param tokenFile the projected service account token
 * @param version   the agent's release
 * @param once      the agent runs one step, and ends when its outcome is acknowledged
 * @param leaseClock decides when steps that must not run twice are killed
 */
public record SessionConfig(Path tokenFile, String version, boolean once, LeaseClock leaseClock) {}
