/** The JSON form of a task, which is the spec of a SwarmTask. The mesh operator and the hive-mind read it here, on any thread. */
@NullMarked
package io.claudeflow.swarm.taskjson;

import org.jspecify.annotations.NullMarked;
