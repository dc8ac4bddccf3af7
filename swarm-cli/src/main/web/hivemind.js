// Would it survive a loss?
/** @import { Cluster, Replicas } from './types.js' */
import { html } from './lib/lit-html.js';
import { live } from './api.js';
import { ago, badge, card, counted, grouped, sentence, span, table, verdict, whenLoaded } from './widgets.js';

/** @param {Cluster} cluster */
export const hivemindScreen = cluster => whenLoaded(live('replicas'), (/** @type {Replicas} */ { replicas, volumes, certificateExpires }) => {
  const { mesh: { leader, term } = {}, backups, conditions } = cluster.status;
  const backupState = conditions?.find(condition => condition.type === 'BackupReady')?.message;
  const newest = (backups?.items ?? []).toSorted((a, b) => b.createdAt.localeCompare(a.createdAt)).slice(0, 3);
  return html`
    ${tolerance(cluster, replicas)}
    ${card(term ? `Replicas in term ${term}` : 'Replicas', table(['Pod', 'Role', 'Log', 'Node', 'Restarts', 'Volume'], replicas.map(({ name, ready, node, restarts }) => {
      const volume = volumes.find(claim => claim.name.endsWith(`-${name}`));
      return [name, badge(!ready ? 'Not ready' : name === leader ? 'Leader' : 'Follower'), ready ? 'has caught up' : 'is behind or away', node, restarts,
        volume ? html`${volume.size} ${badge(volume.phase)}` : 'none'];
    }), 'No replica has a pod.'))}
    <div class="columns even">
      ${card('Backups', table(['Backup', 'Made', 'Size'], newest.map(one => [one.id, ago(one.createdAt), `${grouped(Math.ceil(one.bytes / 1024))} KiB`]),
        backupState ? sentence(backupState) : 'There are no backups. Turn them on with spec.hiveMind.backupEnabled.'))}
      ${card('Certificate', html`<p class="empty">${certificateExpires
        ? `It expires in ${span(Date.parse(certificateExpires) - Date.now())}. The operator renews it before then.`
        : leader ? 'The swarm uses no TLS.' : 'No replica answers.'}</p>`)}
    </div>`;
});

/** @param {Cluster} cluster @param {Replicas['replicas']} replicas */
function tolerance({ status: { mesh } }, replicas) {
  const voters = mesh?.voters?.length || replicas.length;
  const ready = replicas.filter(replica => replica.ready);
  const quorum = Math.floor(voters / 2) + 1;
  const spare = Math.min(ready.length, voters) - quorum;
  const fullest = Math.max(0, ...[...Map.groupBy(ready, replica => replica.node).values()].map(group => group.length));
  const details = html`<p>${ready.length} of ${counted(voters, 'replica')} ${ready.length === 1 ? 'is' : 'are'} ready, and a quorum needs ${quorum}.
    ${spare > 0 && fullest > spare ? `It does not survive the loss of the node that runs ${fullest} of them.` : ''}</p>`;
  if (!mesh?.leader || spare < 0) return verdict('bad', 'The hive-mind has no quorum.', details);
  if (spare > 0) return verdict('good', `The hive-mind survives the loss of ${counted(spare, 'replica')}.`, details);
  return ready.length < voters
    ? verdict('warn', 'The hive-mind works, but it stops if it loses another replica.', details)
    : verdict('good', 'The hive-mind is healthy.', html`${details}<p>It has no spare replica, so it pauses during a restart.</p>`);
}
