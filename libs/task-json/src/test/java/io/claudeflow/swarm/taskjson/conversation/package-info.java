/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.taskjson.conversation;

import org.jspecify.annotations.NullMarked;
