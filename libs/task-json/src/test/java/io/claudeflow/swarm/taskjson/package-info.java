/** Tests of the JSON form of a task, and the generator of its schema. */
@NullMarked
package io.claudeflow.swarm.taskjson;

import org.jspecify.annotations.NullMarked;
