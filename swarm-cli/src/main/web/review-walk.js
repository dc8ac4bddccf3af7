// A person's way through the marks of one table: which marks are left, which value is selected, and what Enter does to it.
/** @import { Loaded } from './types.js' */
/** @import { Cell, Edit, Mark, ReviewItem, ReviewMarks, ShownValue } from './review-types.js' */
/** @import { ValueInput } from './value-input.js' */
import { editOf, editsSince, save, withEdits } from './saves.js';

const UNSEEN = 'This is not saved yet, because the document was not visible. Press Enter to save it.';

/** @param {Mark} one @param {Mark | undefined} other */
const same = (one, other) => one.item === other?.item && one.pointer === other.pointer;

export class ReviewWalk {
  /** The server's last list of marks. @type {Loaded<ReviewMarks>} */ list = {};
  /** What has happened at the last key, for the person. */ remark = '';
  /** Counts the selections. */ steps = 0;
  /** The marks that the person has left, the latest last. @type {Mark[]} */ trail = [];
  /** The edit that undoes each edit, the latest last. @type {{ mark: Mark, edit: Edit }[]} */ undos = [];
  /** The items that the person has taken out of the table, which the server's last list may still have. @type {Set<string>} */ #removed = new Set();
  #input;

  /** @param {string} path @param {ValueInput} input has the selected cell */
  constructor(path, input) {
    this.path = path;
    this.#input = input;
  }

  /** The marks that are left, in the order of the table. A value whose typed text is not saved counts as one. */
  get marks() {
    const edits = editsSince(this.path, this.list.asked ?? 0);
    const listed = this.list.value?.marks ?? [];
    const isOpen = (/** @type {Mark} */ { item, pointer }, /** @type {ShownValue['state']} */ ofServer) => {
      const { state, kept } = withEdits(pointer, { text: '', state: ofServer }, edits.get(item));
      return state === 'to-check' || Boolean(kept);
    };
    const marks = listed.filter(mark => !edits.has(mark.item) || isOpen(mark, 'to-check'));
    for (const { position, item, pointers: [pointer], refusal, state } of [...edits.values()].flat()) {
      const mark = { position, item, pointer };
      if ((refusal || state === 'to-check') && isOpen(mark, '') && !marks.some(other => same(mark, other))) marks.push(mark);
    }
    return marks.filter(({ item }) => !this.#removed.has(item)).sort((one, other) => one.position - other.position || Number(!one.pointer) - Number(!other.pointer));
  }

  /** The other marks in the order in which the person reaches them. After the last one of the table come those that were skipped. @param {Mark[]} marks */
  following(marks) {
    const { cell } = this.#input;
    const at = marks.findIndex(mark => same(mark, cell));
    if (at >= 0) return [...marks.slice(at + 1), ...marks.slice(0, at)];
    const next = Math.max(0, marks.findIndex(({ position }) => position >= (cell?.position ?? 0)));
    return [...marks.slice(next), ...marks.slice(0, next)];
  }

  /** @param {Mark | undefined} mark @param {string} [whyUnsaved] is shown with a text that was typed for the value before */
  select(mark, whyUnsaved) {
    this.#input.open(mark && { ...mark, path: this.path }, whyUnsaved);
    this.remark = '';
    this.steps++;
  }

  /** Leaves the selected value as it is. @param {string} [whyUnsaved] */
  skip(whyUnsaved) {
    const { cell } = this.#input;
    const marks = this.marks;
    this.#leaveFor(this.following(marks)[0] ?? marks[0] ?? (this.#input.isChanged ? cell : undefined), whyUnsaved);
  }

  /** @param {Mark | undefined} next @param {string} [whyUnsaved] */
  #leaveFor(next, whyUnsaved) {
    const { cell } = this.#input;
    if (cell && !same(cell, next)) this.trail.push(cell);
    this.select(next, whyUnsaved);
  }

  /** Goes on after a document has been taken out of the table. @param {string} item */
  forget(item) {
    this.#removed.add(item);
    this.trail = this.trail.filter(mark => mark.item !== item);
    this.undos = this.undos.filter(({ mark }) => mark.item !== item);
    if (this.#input.cell?.item !== item) return;
    this.#input.reset();
    this.select(this.following(this.marks)[0]);
  }

  back() {
    if (this.trail.length) this.select(this.trail.pop());
  }

  /**
   * Confirms or corrects the selected value, and goes on. Without a visible document it saves nothing, but goes on too, because the next keys are meant
   * for the next mark. The mark then comes again, with its typed text.
   * @param {ReviewItem | undefined} seen the item, if the person has seen its document
   */
  enter(seen) {
    const { cell } = this.#input;
    if (!cell) return;
    if (!cell.pointer && this.#input.isChanged) {
      this.remark = 'This mark is about the whole document, so it takes no value. Click the value that you want to correct, or press Esc.';
    } else if (!seen) {
      this.skip(UNSEEN);
      this.remark = `${cell.item} was not visible, so its mark is left for later.`;
    } else {
      // The following marks are found first, while the selected one still has its place among them.
      const following = this.following(this.marks);
      this.#commit(cell, seen.digest);
      const left = new Set(this.marks.filter(({ item }) => item === cell.item).map(({ pointer }) => pointer));
      this.#leaveFor(following.find(({ item, pointer }) => item !== cell.item || left.has(pointer)));
    }
  }

  /** @param {Cell} cell @param {string} digest */
  #commit(cell, digest) {
    const edit = editOf(cell, digest);
    if (!cell.pointer) {
      save({ ...edit, action: 'confirm', state: 'confirmed' });
      this.undos.push({ mark: cell, edit: { ...edit, action: 'unconfirm', state: 'to-check' } });
      return;
    }
    const before = this.#input.commit(digest);
    if (!before) return;
    const action = ['corrected', 'confirmed'].includes(before.state) ? 'set' : 'undo';
    this.undos.push({ mark: cell, edit: { ...edit, action, value: before.text, state: before.state } });
  }

  /** Takes back the last edit, and returns to its value. */
  undo() {
    const last = this.undos.pop();
    if (!last) return;
    this.#leaveFor(last.mark);
    save(last.edit);
    this.remark = 'Your last change is undone.';
  }
}
