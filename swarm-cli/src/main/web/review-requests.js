// Loads the values and the pages that the review shows now or soon. Each drawing asks for all of them again, the most urgent first.
/** @import { Loaded } from './types.js' */
/** @import { DocumentState, PageName, PageWords, ReviewItem } from './review-types.js' */
import { blob, get, messageOf } from './api.js';

const KEPT_ANSWERS = 80;
const PAUSE_AFTER_FAILURE = 3000;
/** A request starts only while fewer than so many run. A browser has six connections to a server, which the saves need too. */
export const NOW = 5;
export const SOON = 3;

export class ReviewRequests {
  /** The most recently used last. @type {Map<string, Loaded<unknown> & { isBusy?: boolean, failedAt?: number }>} */
  #answers = new Map();
  #running = 0;
  #changed;

  /** @param {() => void} changed is called after each answer */
  constructor(changed) {
    this.#changed = changed;
  }

  /** The values have the corrections of the list of marks that was asked for at that time, or of a later one.
   * @param {string} path @param {string} item @param {number} asked @param {number} urgency @returns {Loaded<ReviewItem>} */
  item(path, item, asked, urgency) {
    return this.#want(`${path}/review/item?${new URLSearchParams({ item })}`, urgency, asked);
  }

  /** @param {PageName} name @param {number} urgency @returns {Loaded<DocumentState>} */
  document({ path, item, file }, urgency) {
    return this.#want(`${path}/document?${new URLSearchParams({ item, file })}`, urgency);
  }

  /** The picture is decoded, so that it appears with the next frame. @param {PageName} name @param {number} urgency @returns {Loaded<HTMLImageElement>} */
  picture(name, urgency) {
    return this.#want(pathOf('picture', name), urgency, 0, async path => {
      const picture = Object.assign(new Image(), { alt: `Page ${name.page} of ${name.file || name.item}`, draggable: false, src: URL.createObjectURL(await blob(path)) });
      await picture.decode().finally(() => URL.revokeObjectURL(picture.src));
      return picture;
    });
  }

  /** @param {PageName} name @param {number} urgency @returns {Loaded<PageWords>} */
  words(name, urgency) {
    return this.#want(pathOf('words', name), urgency);
  }

  forgetAll() {
    this.#answers.clear();
  }

  /** @template T @param {string} path @param {number} urgency @param {number} [asked] an answer of an earlier time is replaced
   * @param {(path: string) => Promise<T>} [load] @returns {Loaded<T>} */
  #want(path, urgency, asked = 0, load = get) {
    const answer = this.#answers.get(path) ?? {};
    this.#answers.delete(path);
    this.#answers.set(path, answer);
    if (this.#answers.size > KEPT_ANSWERS) this.#answers.delete(this.#answers.keys().next().value ?? '');
    const isDue = answer.failedAt ? performance.now() > answer.failedAt + PAUSE_AFTER_FAILURE : (answer.asked ?? -1) < asked;
    if (isDue && !answer.isBusy && this.#running < urgency) {
      answer.isBusy = true;
      this.#running++;
      void load(path)
        .then(value => ({ value, asked, error: undefined, failedAt: undefined }), error => ({ error: messageOf(error), failedAt: performance.now() }))
        .then(outcome => {
          Object.assign(answer, outcome, { isBusy: false });
          this.#running--;
          this.#changed();
        });
    }
    return /** @type {Loaded<T>} */ (answer);
  }
}

/** @param {string} part @param {PageName} name */
const pathOf = (part, { path, item, file, page }) => `${path}/document/${part}?${new URLSearchParams({ item, file, page: String(page) })}`;
