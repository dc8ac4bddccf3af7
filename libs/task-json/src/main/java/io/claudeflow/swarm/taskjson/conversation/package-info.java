/** The stored form of a step's conversation with a model. Agents write it, and the command reads it. Pure. */
@NullMarked
package io.claudeflow.swarm.taskjson.conversation;

import org.jspecify.annotations.NullMarked;
