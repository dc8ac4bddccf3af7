package io.claudeflow.swarm.mesh.autoscaler;

/**
 * How one scaling policy has served a recorded load in a simulation.
 *
 * @param late the share of steps that waited more than 2 s
 * @param standbyHours the agent hours in which warm agents had nothing to do
 * @param starts the number of pods that were started after the first ones
 * @param sizes the number of agents in each second
 * @param queued the number of waiting steps in each second
 */
public record SimulationResult(String policy, double late, double agentHours, double standbyHours, int changes,
        int starts, int[] sizes, int[] queued) {}
